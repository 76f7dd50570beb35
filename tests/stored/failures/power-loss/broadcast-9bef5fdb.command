# This run failed. The bench replays it until it passes.
test -w broadcast --node-count 1 --time-limit 12 --rate 10 --nemesis kill --nemesis-interval 2 --concurrency 20n --power-loss --sim-version 5 --seed 1
