import { expect, test } from 'vitest'
import { reachableHosts } from '../../../server/infra/reachable-hosts.ts'

test.each(['127.0.0.1', '127.8.8.8', 'localhost', '::1'])('a server on %s is reached by nobody else', async host =>
  expect(await reachableHosts(host)).toEqual([]),
)

test('a server on one address is reached there, in the form that a URL has', async () => {
  expect(await reachableHosts('192.168.1.20')).toEqual(['192.168.1.20'])
  expect(await reachableHosts('fe80::20')).toEqual(['[fe80::20]'])
  expect(await reachableHosts('classroom.example')).toEqual(['classroom.example'])
})

test.each(['0.0.0.0', '::'])(
  'a server on %s is reached at every address of this machine but its own loopback',
  async host => {
    for (const one of await reachableHosts(host)) expect(one).toMatch(/^(?!127\.)\d+\.\d+\.\d+\.\d+$/)
  },
)
