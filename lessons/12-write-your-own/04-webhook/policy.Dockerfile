FROM node:22-alpine
WORKDIR /app
COPY server.js check.js ./
CMD ["node", "server.js"]
