// Attacks with homework codes that are costly to replay.

import { setTimeout as sleep } from 'node:timers/promises'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { MOVES_MAX } from '#shared/lesson/homework/limits.ts'
import type { HomeworkMove } from '#shared/lesson/homework/play.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import type { StudentCredentials } from '#shared/wire/work.ts'
import { solve, taskOf } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve, firstWrite } from '../work/fixtures.ts'

/** The costliest exercise: the largest cluster, in the mission with the largest state. */
export const COSTLIEST_EXERCISE = { mission: 'logical-clocks', level: 'L2', nodes: 7 } as const
const CLASSES = 6
/** How long a page waits for the response to an ordinary request. */
const PAGE_TIMEOUT_MS = 10_000
/** Time after which a request counts as never answered. */
const HUNG_MS = 120_000

/** Opens a class with one exercise. */
export async function openHomeworkClass(url: string, spec: Partial<Exercise> & Pick<Exercise, 'mission'>) {
  const { code, secret, request, ada, eve } = await createClassWithAdaAndEve(url)
  const { mission, exercise: defaults } = taskOf(spec.mission, spec)
  const { id: _id, ...wanted } = defaults
  const task = { mission, exercise: (await request<Exercise>(secret, 'POST', '/homework', wanted)).body }
  let answers: readonly HomeworkMove[] | undefined
  return {
    code,
    secret,
    request,
    task,
    ada,
    eve,
    enrol: async (name: string) => (await request<StudentCredentials>('', 'POST', '/students', { name })).body,
    /** Encodes moves with an invented result. By default, only a whole replay can disprove it. */
    forge: (moves?: readonly HomeworkMove[]) =>
      encodeAttempt(task, {
        seed: 1,
        moves: moves ?? (answers ??= solve(task, { seed: 1 }).solution.moves),
        fingerprint: 1,
      }),
    /** Resolves to the response's status, or to null if `signal` aborts first. Rejects if the connection fails. */
    handIn: ({ token }: StudentCredentials, homeworkCode: string, signal: AbortSignal): Promise<number | null> =>
      fetch(`${url}/api/classes/${code}/work/own/${itemKey(roundItemOf(task.exercise))}`, {
        method: 'PUT',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify(firstWrite(homeworkCode)),
        signal,
      }).then(
        response => response.arrayBuffer().then(() => response.status),
        (error: unknown) => {
          if (signal.aborted) return null
          throw error
        },
      ),
  }
}

export const moveBurst: Attack = {
  description: 'a homework code starts 5,000 elections in one millisecond',
  async run({ target, assertFast }) {
    const { eve, forge, handIn } = await openHomeworkClass(target.url, { mission: 'election', nodes: 7 })
    const code = forge(
      Array.from({ length: MOVES_MAX }, () => ({ atMs: 1, action: { kind: 'start-election', durable: true } })),
    )
    await target.health()
    const startMs = performance.now()
    const status = await handIn(eve, code, AbortSignal.timeout(HUNG_MS))
    const { loopCpuMs } = await target.health()
    const summary = `it was answered ${status}, after ${loopCpuMs.toFixed(0)} ms of work on the event loop`
    assertBlocked(status === 422, summary)
    assertFast(loopCpuMs < 500 && performance.now() - startMs < PAGE_TIMEOUT_MS, summary)
    return summary
  },
}

export const costlyHomework: Attack = {
  description: 'six classes hand in the costliest homework round, and then hang up',
  async run({ target: { url }, assertFast }) {
    const hostile = await Promise.all(Array.from({ length: CLASSES }, () => openHomeworkClass(url, COSTLIEST_EXERCISE)))
    const timeHonestSubmission = async (): Promise<number> => {
      const { task, ada, handIn } = await openHomeworkClass(url, { mission: 'election' })
      const code = encodeAttempt(task, solve(task).solution)
      const startMs = performance.now()
      const status = await handIn(ada, code, AbortSignal.timeout(HUNG_MS))
      assertBlocked(status === 200, `an honest round was answered ${status ?? 'too late'}`)
      const tookMs = Math.round(performance.now() - startMs)
      assertFast(tookMs < PAGE_TIMEOUT_MS, `an honest round took ${tookMs} ms`)
      return tookMs
    }
    const hangUp = new AbortController()
    try {
      void Promise.allSettled(hostile.map(({ eve, forge, handIn }) => handIn(eve, forge(), hangUp.signal)))
      await sleep(500)
      const duringMs = await timeHonestSubmission()
      return `an honest round took ${duringMs} ms meanwhile`
    } finally {
      hangUp.abort()
    }
  },
}
