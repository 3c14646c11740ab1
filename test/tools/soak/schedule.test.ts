import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { runInTurns } from './schedule.ts'
import type { LastRuns } from './schedule.ts'

const LIMIT_MS = 10
let lastRuns: LastRuns

beforeEach(() => {
  vi.useFakeTimers()
  lastRuns = {}
})
afterEach(() => void vi.useRealTimers())

/** Runs a soak of files that take the given times, and returns the outcomes in order. The file `broken` fails. */
async function soak(durationsMs: Record<string, number>, workerCount = 1): Promise<string[]> {
  const deadline = new AbortController()
  setTimeout(() => deadline.abort(), LIMIT_MS)
  const outcomes = runInTurns({
    files: Object.keys(durationsMs),
    lastRuns,
    workerCount,
    signal: deadline.signal,
    save: record => void (lastRuns = record),
    run: file =>
      new Promise(resolve => {
        setTimeout(() => resolve(file === 'broken' ? 'failed' : 'passed'), durationsMs[file])
        deadline.signal.addEventListener('abort', () => resolve('stopped'))
      }),
  })
  await vi.runAllTimersAsync()
  return [...(await outcomes)].map(entry => entry.join(' '))
}

describe('runInTurns', () => {
  test('runs new files first, and then the least recently run', async () => {
    lastRuns = { a: 2, b: 1 }
    expect(await soak({ a: 1, b: 1, c: 1 })).toEqual(['c passed', 'b passed', 'a passed'])
  })

  test('starts the next soak with the file that it had to stop', async () => {
    const files = { a: 6, b: 6, c: 6 }
    expect([await soak(files), await soak(files)]).toEqual([
      ['a passed', 'b stopped'],
      ['b passed', 'c stopped'],
    ])
  })

  test('sends a file that is longer than the whole time to the back', async () => {
    const files = { a: 99, b: 6 }
    expect([await soak(files), await soak(files)]).toEqual([['a too long'], ['b passed', 'a stopped']])
  })

  test('runs other files beside a long one, also after a failure', async () => {
    expect(await soak({ a: 1, b: 99, broken: 1, c: 1 }, 2)).toEqual([
      'a passed',
      'broken failed',
      'c passed',
      'b too long',
    ])
  })

  test('keeps the record of files that a filter has left out', async () => {
    lastRuns = { other: 1 }
    await soak({ a: 1 })
    expect(Object.keys(lastRuns)).toEqual(['other', 'a'])
  })
})
