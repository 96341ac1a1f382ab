module server

go 1.25.0

require kraftbed/kit v0.0.0

replace kraftbed/kit => ../go-kit
