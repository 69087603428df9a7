FROM golang:1.24 AS build
COPY main.go .
RUN CGO_ENABLED=0 go build -o /api main.go

FROM scratch
COPY --from=build /api /api
ENTRYPOINT ["/api"]
