import { afterEach, expect, test, vi } from 'vitest'
import { readSettings, SettingsError } from '#server/settings.ts'

const CLUSTER = {
  DATABASE_URL: 'postgres://localhost/netsplit',
  REDIS_URL: 'redis://:hunter2@host',
  SERVER_NAME: 'one',
}

afterEach(() => void vi.unstubAllEnvs())

test.for<[NodeJS.ProcessEnv, RegExp]>([
  [{ PORT: '70000' }, /^PORT must be a whole number from 0 to 65535, not "70000"\.$/],
  [{ PORT: 'http' }, /^PORT must be a whole number .*$/],
  [{ TRUSTED_PROXIES: 'my proxy' }, /^TRUSTED_PROXIES must be addresses, .*, not "my proxy"\.$/],
  [{ KEEP_DAYS: '0' }, /^KEEP_DAYS must be a whole number of days from 1 to 3650, not "0"\.$/],
  [{ KEEP_DAYS: '1e2' }, /^KEEP_DAYS must be .*, not "1e2"\.$/],
  [{ STORAGE_MAX_MB: '5GB' }, /^STORAGE_MAX_MB must be a whole number of megabytes, such as 5000, not "5GB"\.$/],
  [{ STORAGE_MAX_MB: '0' }, /^STORAGE_MAX_MB must be .*, not "0"\.$/],
  [{ REDIS_URL: 'http://:hunter2@host' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis://:hunter2@host:port' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis://app:50%hunter2@host' }, /^REDIS_URL must read redis:.* written as %25 .*$/],
  [{ REDIS_URL: 'redis://app:50/hunter2@host' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis://app:50#hunter2@host' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis://app:50?hunter2@host' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis://host/netsplit' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis://host?db=netsplit' }, /^REDIS_URL must read redis:.*$/],
  [{ REDIS_URL: 'redis:host' }, /^REDIS_URL must read redis:.*$/],
  [{ PUBLIC_URL: 'http://class.example' }, /^--public-url \(PUBLIC_URL\) must be https:.*$/],
  [{ PUBLIC_URL: 'https://class.example/netsplit' }, /^--public-url .* without a path.*$/],
  [{ PUBLIC_URL: 'https://me:hunter2@class.example' }, /^--public-url .* must be https:.*$/],
  [{ PUBLIC_URL: 'https://class.example' }, /^--public-url .* is for a single server\..*$/],
  [
    { PUBLIC_URL: 'https://class.example', PORT: '2567', PUBLIC_PORT: '2567', REDIS_URL: '' },
    /^--public-port .* must differ.*$/,
  ],
  [{ PUBLIC_URL_PERMANENT: 'true' }, /^--permanent-hostname .* needs --public-url\.$/],
  [{ DATABASE_URL: '' }, /^REDIS_URL needs DATABASE_URL.*$/],
  [{ SERVER_NAME: '' }, /^With REDIS_URL, SERVER_NAME must be .*$/],
  [{ SERVER_NAME: 'a/b' }, /^With REDIS_URL, SERVER_NAME must be .*not "a\/b".*$/],
])('refuses %j in one line, without the password', ([settings, line]) => {
  for (const [name, value] of Object.entries({ ...CLUSTER, ...settings })) vi.stubEnv(name, value)
  expect(readSettings).toThrow(SettingsError)
  expect(readSettings).toThrow(line)
  expect(readSettings).not.toThrow('hunter2')
})
