FROM alpine:3.21
RUN dd if=/dev/zero of=/big.bin bs=1M count=100
ENTRYPOINT ["echo", "Hello,"]
CMD ["world"]
