for machine in control-plane worker-1 worker-2; do
  ssh $machine docker run -d --restart=always --name web -p 8080:80 nginx:1.30
done
