import { expect, test } from 'vitest'
import { withPrerequisites } from '#client/room/ordered-handlers.ts'

const flushMicrotasks = async (): Promise<void> => {
  for (let n = 0; n < 20; n++) await Promise.resolve()
}

test('delivers messages in order behind ones that wait for a dependency', async () => {
  const received: string[] = []
  const resolvers = new Map<string, () => void>()
  const handlers = withPrerequisites(
    {
      a: (text: string) => {
        received.push(text)
      },
      b: (text: string) => {
        received.push(text)
      },
    },
    (name, message) =>
      name === 'a' && String(message).startsWith('slow')
        ? new Promise<void>(resolve => {
            resolvers.set(String(message), resolve)
          })
        : null,
  )
  handlers.b('first')
  expect(received).toEqual(['first'])
  for (const text of ['slow 1', 'quick']) handlers.a(text)
  handlers.b('second')
  handlers.a('slow 2')
  handlers.b('third')
  await flushMicrotasks()
  expect(received).toEqual(['first'])
  resolvers.get('slow 1')?.()
  await flushMicrotasks()
  expect(received).toEqual(['first', 'slow 1', 'quick', 'second'])
  handlers.b('fourth')
  expect(received.at(-1)).toBe('second')
  resolvers.get('slow 2')?.()
  await flushMicrotasks()
  expect(received).toEqual(['first', 'slow 1', 'quick', 'second', 'slow 2', 'third', 'fourth'])
})
