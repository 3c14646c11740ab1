import { checkAll } from './histories.ts'
import { loadFixtures } from './single-history.ts'
import { timed } from '../measure.ts'

/** Checks the history named on the command line before the JIT has warmed up, and prints the time in ms. */

const [name] = process.argv.slice(2)
const fixture = loadFixtures().find(candidate => candidate.name === name)
if (fixture === undefined) throw new Error(`no history is called ${name}`)
process.stdout.write(`${timed(() => checkAll([fixture])).ms}\n`)
