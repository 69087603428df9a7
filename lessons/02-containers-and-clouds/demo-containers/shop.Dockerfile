FROM nginx:1.30-alpine
RUN dd if=/dev/zero of=/photos bs=1M count=40
COPY index.html /usr/share/nginx/html/
