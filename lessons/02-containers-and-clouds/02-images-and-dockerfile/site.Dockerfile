FROM nginx:1.30-alpine
COPY index.html /usr/share/nginx/html/
