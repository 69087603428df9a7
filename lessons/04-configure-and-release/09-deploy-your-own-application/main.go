package main

import (
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
)

func main() {
	// The shop cannot work without its database.
	db, err := net.Dial("tcp", "db:5432")
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()

	http.HandleFunc("/api/price", func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintln(w, 12, os.Getenv("CURRENCY"))
	})
	http.HandleFunc("/ready", func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintln(w, "ok")
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}
