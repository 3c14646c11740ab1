import { judgeAll } from './whole.ts'
import { knownHistories } from './alone.ts'
import { timed } from '../table.ts'

/** Checks the history named on the command line before the JIT has warmed up, and prints the time in ms. */

const [name] = process.argv.slice(2)
const one = knownHistories().find(known => known.name === name)
if (one === undefined) throw new Error(`no history is called ${name}`)
process.stdout.write(`${timed(() => judgeAll([one])).ms}\n`)
