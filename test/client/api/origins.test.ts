import { expect, test } from 'vitest'
import { addressScopeOf } from '#client/api/origins.ts'

test.each([
  ['loopback', ['localhost', 'app.localhost', '127.0.0.1', '[::1]', '0.0.0.0']],
  ['container', ['172.17.0.2']],
  ['private', ['10.1.2.3', '192.168.0.9', '172.31.0.2', '100.64.0.1', '[fd00::1]', 'laptop', 'laptop.local']],
  ['public', ['netsplit.example.org', '172.32.0.1', '198.51.100.7', '10.example.org', '[2001:db8::1]']],
])('classifies %s addresses', (scope, hostnames) => {
  for (const hostname of hostnames) expect(addressScopeOf(hostname, ['172.17.0.2']), hostname).toBe(scope)
})
