import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { LoopShare } from '#server/infra/loop-share.ts'

test('a busy class yields the event loop, and all cheap tasks of another class run in its next turn', async () => {
  let nowMs = 0
  let order = ''
  const task = (name: string, ms: number) => (): void => {
    order += name
    nowMs += ms
  }
  const busy = new LoopShare(() => nowMs)
  const quiet = new LoopShare(() => nowMs)
  for (let n = 0; n < 4; n++) busy.run(task('B', 10))
  for (let n = 0; n < 3; n++) quiet.run(task(String(n), 0.1))
  for (let n = 0; n < 3; n++) {
    order += ' '
    await nextTurn()
  }
  expect(order).toBe('B B 012B B')
})
