#!/bin/sh
echo "One coffee costs 3 $1"
