module lines

go 1.21

require wire v0.0.0

replace wire => ./wire
