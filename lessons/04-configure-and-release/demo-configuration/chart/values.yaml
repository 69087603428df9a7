title: Tea
port: 8080
