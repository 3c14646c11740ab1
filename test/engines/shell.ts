import { readFileSync, writeFileSync } from 'node:fs'
import { z } from 'zod'
import { jobSchema } from './protocol.ts'
import { runJobs } from './program.ts'

/** Command-line entry point: `shell WORK ANSWER`. */
const [workFile, answerFile] = process.argv.slice(2)
if (workFile === undefined || answerFile === undefined) throw new Error('usage: shell WORK ANSWER')
const work = z.array(jobSchema).parse(JSON.parse(readFileSync(workFile, 'utf8')))
writeFileSync(answerFile, JSON.stringify(runJobs(work)))
