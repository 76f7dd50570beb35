# This run failed. The bench replays it until it passes.
test -w broadcast --node-count 5 --time-limit 20 --rate 10 --nemesis partition --require liveness,safety --sim-version 6 --seed 4
