import type { ChildProcess } from 'node:child_process'
import type { LoadClass } from '../delay/load-class.ts'
import { sleep, nextMessage } from '../server-process.ts'
import { printReport } from '../measure.ts'

/**
 * Keeps a whole school playing five-minute rounds for the length of a lesson, and measures the server's heap after
 * garbage collection between rounds.
 */

const ROUND_MS = 300_000
const GROWTH_MAX = 0.05
/** Caches fill in the first round and in the second, which is the first to follow another. */
const WARM_UP_ROUNDS = 2

export async function runSustainedLoad(
  loadClasses: readonly LoadClass[],
  child: ChildProcess,
  minutes: number,
  json: boolean,
): Promise<void> {
  const heapMb: number[] = []
  const rounds = Math.max(WARM_UP_ROUNDS + 1, Math.round((minutes * 60_000) / ROUND_MS))
  let students = 0
  for (const { plan } of loadClasses) students += plan.students
  for (let round = 0; round < rounds; round++) {
    if (round > 0) await Promise.all(loadClasses.map(loadClass => loadClass.beginRound()))
    await sleep(ROUND_MS)
    await Promise.all(loadClasses.map(loadClass => loadClass.end()))
    const response = nextMessage<number>(child)
    child.send('heap')
    heapMb.push(await response)
  }
  const lost = loadClasses.reduce((sum, loadClass) => sum + loadClass.disconnectedCount, 0)
  const acts = loadClasses.reduce((sum, loadClass) => sum + loadClass.acts, 0)
  const growth = (heapMb.at(-1) ?? NaN) / (heapMb[WARM_UP_ROUNDS - 1] ?? NaN) - 1
  for (const loadClass of loadClasses) loadClass.leave()
  printReport(
    json,
    { bench: 'room', students, rounds, acts, lost, heapMb, growth },
    [`${students} students for ${rounds} rounds of 5 minutes`, 'metric', 'limit', ''],
    [
      ['connections lost', `${lost}`, '0', lost === 0 ? 'holds' : 'FALLS SHORT'],
      [`heap after round ${WARM_UP_ROUNDS}, MB`, (heapMb[WARM_UP_ROUNDS - 1] ?? NaN).toFixed(1), '', ''],
      [
        'growth of the heap since then',
        `${(growth * 100).toFixed(1)}%`,
        `${GROWTH_MAX * 100}%`,
        growth <= GROWTH_MAX ? 'holds' : 'FALLS SHORT',
      ],
      ['clicks', `${acts}`, '', ''],
    ],
    ['', `Heap after each round, MB: ${heapMb.map(mb => mb.toFixed(1)).join(', ')}.`],
  )
}
