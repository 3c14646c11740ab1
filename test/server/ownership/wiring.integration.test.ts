// What a wrongly wired cluster logs, and that its classes go on. e2e/resilience/cluster.test.ts covers the proxy.

import { beforeAll, describe, expect, test } from 'vitest'
import { closeLater } from '../../helpers/cleanup.ts'
import { joinAt, openClassAt, until } from '../harness/classroom.ts'
import { isDeploymentMissing, startDeployment } from '../harness/deployment.ts'
import type { Deployment } from '../harness/deployment.ts'
import { HALVED_TIMEOUTS, ServerProcesses } from '../harness/server-process.ts'
import type { ServerProcess } from '../harness/server-process.ts'

/** Returns a function that lists the sentences which a server logs from now on, if they match a pattern. */
function watchLog(server: ServerProcess): (pattern: RegExp) => string[] {
  const start = server.err().length
  return pattern => {
    const sentences =
      server
        .err()
        .slice(start)
        .match(/(?<="msg":").*(?="})/g) ?? []
    return sentences.filter(sentence => pattern.test(sentence))
  }
}

describe.skipIf(isDeploymentMissing())('a cluster', () => {
  let deployment: Deployment
  let programs: ServerProcesses
  beforeAll(async () => {
    deployment = await startDeployment({ settings: HALVED_TIMEOUTS })
    const cluster = { DATABASE_URL: deployment.database.url(), REDIS_URL: deployment.redisUrl, SERVER_NAME: 'four' }
    programs = new ServerProcesses(undefined, { ...HALVED_TIMEOUTS, ...cluster })
  })

  const countClasses = async (url?: string): Promise<number> =>
    (await deployment.database.query('SELECT 1 FROM classes', url)).length

  /** Runs `meanwhile` after server one has logged `problem`, and expects that line once, followed by `resolved`. */
  async function expectLogged(problem: RegExp, resolved: RegExp, begin: () => Promise<() => Promise<unknown>>) {
    const log = watchLog(deployment.servers[0]!.process)
    const end = await begin()
    await until('the problem to be logged', () => log(problem).length > 0)
    expect(await (await fetch(`${deployment.servers[0]!.url}/api/ping`)).json()).not.toMatchObject({ problems: 0 })
    await end()
    await until('its end to be logged', () => log(resolved).length > 0)
    expect(log(problem)).toHaveLength(1)
  }

  test('shares no class with a copy of its database that uses the same Redis server', async () => {
    const { code } = await openClassAt(deployment.url)
    const copyUrl = await deployment.database.emptyUrl()
    await expectLogged(/server with another database uses this Redis/, /^No other installation/, async () => {
      const copy = await programs.serve({ DATABASE_URL: copyUrl, SERVER_NAME: 'one' })
      await deployment.database.query('INSERT INTO classes SELECT * FROM public.classes', copyUrl)
      const before = await countClasses()
      for (let n = 0; n < 6; n++) await Promise.all([openClassAt(deployment.url), openClassAt(copy.url)])
      expect([await countClasses(), await countClasses(copyUrl)]).toEqual([before + 6, before + 6])
      // The copied row names a process that is alive in Redis.
      expect((await fetch(`${copy.url}/api/classes/${code}`, { redirect: 'manual' })).status).toBe(200)
      return () => copy.kill('SIGTERM')
    })
    expect(await deployment.epochOf(code)).toBe(1)
  })

  test.each([
    ['is full', 'CONFIG SET maxmemory 1', 'CONFIG SET maxmemory 0', /out of memory\. Raise its maxmemory/],
    ['is a replica', 'REPLICAOF 127.0.0.1 1', 'REPLICAOF NO ONE', /read-only replica\. Use the address/],
    ['forbids channels', 'ACL SETUSER default resetchannels', 'ACL SETUSER default allchannels', /Allow these: /],
  ])('opens and joins classes while Redis %s, and says so', async (_title, breaking, repairing, problem) => {
    closeLater(() => deployment.runInRedis(repairing))
    await expectLogged(problem, /^Redis works again/, async () => {
      deployment.runInRedis(breaking)
      const { code } = await openClassAt(deployment.url)
      for (const { name } of deployment.servers)
        await (await joinAt(`${deployment.url}/servers/${name}`, code, { role: 'student', name })).leave()
      expect(await deployment.epochOf(code)).toBe(1)
      return async () => deployment.runInRedis(repairing)
    })
  })

  test('starts no server that Redis forbids a command', async () => {
    deployment.runInRedis('ACL SETUSER limited on >hunter2 ~* &* +@all -hdel')
    const server = programs.run({ REDIS_URL: deployment.redisUrl.replace('//', '//limited:hunter2@') })
    expect(await server.exited).toBe(2)
    expect(server.err()).toMatch(/^The Redis server of REDIS_URL cannot be used: it forbids [^\n]*\+hdel[^\n]*\n$/)
  })

  test('names a server with another Redis database and another BASE_PATH', async () => {
    const log = watchLog(deployment.servers[0]!.process)
    await expectLogged(
      /^Server four uses this database, but not this Redis/,
      /use this Redis server again/,
      async () => {
        const four = await programs.serve({ REDIS_URL: `${deployment.redisUrl}/1`, BASE_PATH: '/other' })
        await until('the base path to be logged', () => log(/^Server four has another BASE_PATH/).length > 0)
        return () => four.kill('SIGTERM')
      },
    )
  })
})
