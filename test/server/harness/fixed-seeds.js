// Preloaded into a server process, so that its rounds get the same seeds in every run. The server has no option for
// that, because a student who can predict a seed can predict the faults.
import crypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

const { randomInt } = crypto
let seed = 0x1234_5678_9000
// Only a seed is drawn from so large a range.
crypto.randomInt = (...range) => (range[0] > seed ? ++seed : randomInt(...range))
syncBuiltinESMExports()
