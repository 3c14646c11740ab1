import { z } from 'zod'
import { jobSchema } from './protocol.ts'
import { runJobs } from './program.ts'

/** Browser entry point: fetches the jobs and posts the result. */
const post = (path: string, body: string): Promise<Response> => fetch(path, { method: 'POST', body })

try {
  const work = z.array(jobSchema).parse(await (await fetch('/work')).json())
  await post('/answer', JSON.stringify(runJobs(work)))
} catch (error) {
  await post('/failure', String(error))
}
