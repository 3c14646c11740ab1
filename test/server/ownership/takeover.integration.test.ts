// When a server loses its classes and when it keeps them, in cases that the drill does not reach.

import { setTimeout as sleep } from 'node:timers/promises'
import { beforeAll, describe, expect, test } from 'vitest'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, joinAt, retryUntilAdmitted, startRound, until } from '../harness/classroom.ts'
import { isDeploymentMissing, startDeployment } from '../harness/deployment.ts'
import type { Deployment } from '../harness/deployment.ts'
import { closeLater } from '../../helpers/cleanup.ts'
import { WAIT_MS } from '../../helpers/wait-limit.ts'
import { HALVED_TIMEOUTS } from '../harness/server-process.ts'

/** Longer than a server takes to leave the cluster, and than two health checks. */
const BEYOND_TIMEOUTS_MS = 8_000

const statusOf = async (url: string): Promise<number> => (await fetch(url)).status

async function startRunningClass(deployment: Deployment) {
  const { opened, instructor } = await createTestClass(deployment.url, 0)
  await startRound(instructor, 3)
  const { code, secret } = opened
  const owner = await deployment.ownerOf(code)
  const other = deployment.servers.find(server => server !== owner)!
  /** Asks more than once: until a server's periodic check has seen its peer in Redis, it redirects to that peer. */
  const expectNewOwner = (): Promise<void> =>
    expect.poll(async () => (await deployment.ownerOf(code, other)).name, { timeout: WAIT_MS }).not.toBe(owner.name)
  const expectTakeover = async (): Promise<void> => {
    await retryUntilAdmitted('the instructor', () => joinAt(deployment.url, code, { role: 'instructor', secret }))
    expect(await deployment.epochOf(code)).toBe(2)
  }
  /** Keeps asking another server for the class, which would take it over if it could. */
  const expectNoTakeover = async (): Promise<void> => {
    for (const endMs = performance.now() + BEYOND_TIMEOUTS_MS; performance.now() < endMs; await sleep(500))
      await deployment.ownerOf(code, other)
    expect(await deployment.epochOf(code)).toBe(1)
    expect(instructor.closed).toBeNull()
  }
  return { code, owner, other, instructor, expectNewOwner, expectTakeover, expectNoTakeover }
}

describe.skipIf(isDeploymentMissing())('another server takes a class over', () => {
  test.skipIf(isMissing('pgbouncer'))(
    'if its owner freezes before a commit, behind a PgBouncer that has renewed its sessions',
    async () => {
      const deployment = await startDeployment({ hasPooler: true, settings: HALVED_TIMEOUTS })
      const { owner, expectNewOwner, expectTakeover } = await startRunningClass(deployment)
      await deployment.pooler!.reconnect()
      let appending: number | null = null
      let isFrozen = false
      owner.toDatabase.stallAt = (chunk, connection) => {
        if (chunk.includes('INSERT INTO records')) appending = connection
        if (connection !== appending || !chunk.includes('COMMIT\0')) return null
        isFrozen = owner.process.child.kill('SIGSTOP')
        return 0
      }
      await until('the freeze', () => isFrozen)
      await expectNewOwner()
      await expectTakeover()
    },
  )

  test('if its owner freezes halfway through sending a statement', async () => {
    const deployment = await startDeployment({ settings: HALVED_TIMEOUTS })
    const { owner, expectNewOwner, expectTakeover } = await startRunningClass(deployment)
    let isFrozen = false
    owner.toDatabase.stallAt = chunk => {
      if (!chunk.includes('INSERT INTO records')) return null
      isFrozen = owner.process.child.kill('SIGSTOP')
      // The first message is complete, so the transaction is no longer idle.
      return 1 + chunk.readInt32BE(1)
    }
    await until('the freeze', () => isFrozen)
    await expectNewOwner()
    await expectTakeover()
  })

  test("if its owner's main connection is lost for good, although the other connections work", async () => {
    const deployment = await startDeployment({ settings: HALVED_TIMEOUTS })
    const { owner, instructor, expectTakeover } = await startRunningClass(deployment)
    owner.toDatabase.isRefusing = true
    owner.toDatabase.connections[0]!.destroy()
    await until('the owner to let go', () => instructor.closed !== null)
    await expectTakeover()
    expect(await statusOf(`${owner.url}/readyz`)).toBe(503)
  })
})

describe.skipIf(isDeploymentMissing())('a server keeps its class', () => {
  // These servers have the default timeouts, which must not be too short. No test leaves one of them unhealthy.
  let deployment: Deployment
  beforeAll(async () => {
    deployment = await startDeployment()
  })

  test('while its main connection waits for a lock, and stays ready', async () => {
    const { code, owner, expectNoTakeover } = await startRunningClass(deployment)
    const blocker = await deployment.database.connect()
    closeLater(() => blocker.end())
    await blocker.query(`BEGIN; SELECT 1 FROM classes WHERE class_id = '${code}' FOR UPDATE`)
    await expectNoTakeover()
    expect(await statusOf(`${owner.url}/readyz`)).toBe(200)
  })

  test('if the connection for its polls goes silent', async () => {
    const { owner, expectNoTakeover } = await startRunningClass(deployment)
    let stalled: number | null = null
    owner.toDatabase.stallAt = (chunk, connection) => {
      // Between transactions, where the database's idle timeout does not close the connection.
      if (connection === 1 && chunk.includes('BEGIN')) stalled = connection
      return connection === stalled ? 0 : null
    }
    await until('a poll', () => stalled !== null)
    await expectNoTakeover()
  })

  test('through a stall that fails one health check', async () => {
    const { code, owner, other } = await startRunningClass(deployment)
    owner.process.child.kill('SIGSTOP')
    const lookup = deployment.ownerOf(code, other)
    await sleep(2_300)
    owner.process.child.kill('SIGCONT')
    await lookup
    expect(await deployment.epochOf(code)).toBe(1)
  })

  test('if the server that asks for it is cut off from Redis', async () => {
    const { other, expectNoTakeover } = await startRunningClass(deployment)
    other.toRedis.partition()
    closeLater(() => other.toRedis.heal())
    await expectNoTakeover()
  })
})
