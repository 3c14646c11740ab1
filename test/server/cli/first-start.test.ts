import { expect, test } from 'vitest'
import { ServerProcesses } from '../harness/server-process.ts'

test('a first start prints the address first, and no advice on classes or databases', { tags: 'slow' }, async () => {
  const server = await new ServerProcesses().serve()
  expect(server.out()).toMatch(/^Netsplit is ready on this machine: +http:\/\/localhost:\d+\/\n/)
  expect(server.out()).not.toMatch(/classes|database/i)
})
