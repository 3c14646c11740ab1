import { z } from 'zod'
import { given } from './answer.ts'
import { answerTo } from './program.ts'

/** Browser entry point: fetches the jobs and posts the result. */
const post = (path: string, body: string): Promise<Response> => fetch(path, { method: 'POST', body })

try {
  const work = z.array(given).parse(await (await fetch('/work')).json())
  await post('/answer', JSON.stringify(answerTo(work)))
} catch (error) {
  await post('/failure', String(error))
}
