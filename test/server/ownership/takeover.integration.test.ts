// When a server loses its classes and when it keeps them, in cases that the drill does not reach.

import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, onTestFinished, test } from 'vitest'
import { isMissing } from '../../needs.ts'
import { createTestClass, joinAt, retryUntilAdmitted, startRound, until } from '../harness/classroom.ts'
import { Deployment, isDeploymentMissing } from '../harness/deployment.ts'
import type { DeploymentOptions } from '../harness/deployment.ts'

/** Longer than a server takes to leave the cluster, and than two health checks. */
const BEYOND_TIMEOUTS_MS = 8_000

const statusOf = async (url: string): Promise<number> => (await fetch(url)).status

/** Starts a deployment with one running round. */
async function startRunningClass(options: DeploymentOptions = {}) {
  const deployment = new Deployment()
  onTestFinished(() => deployment.remove())
  await deployment.start(options)
  const { opened, instructor } = await createTestClass(deployment.url, 0)
  await startRound(instructor, 3)
  const { code, secret } = opened
  const owner = await deployment.ownerOf(code)
  const other = deployment.servers.find(server => server !== owner)!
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
  return { deployment, code, owner, other, instructor, expectTakeover, expectNoTakeover }
}

describe.skipIf(isDeploymentMissing())('another server takes a class over', () => {
  test.skipIf(isMissing('pgbouncer'))(
    'if its owner freezes before a commit, behind a PgBouncer that has renewed its sessions',
    async () => {
      const { deployment, code, owner, other, expectTakeover } = await startRunningClass({ hasPooler: true })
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
      expect(await deployment.ownerOf(code, other)).not.toBe(owner)
      await expectTakeover()
    },
  )

  test('if its owner freezes halfway through sending a statement', async () => {
    const { deployment, code, owner, other, expectTakeover } = await startRunningClass()
    let isFrozen = false
    owner.toDatabase.stallAt = chunk => {
      if (!chunk.includes('INSERT INTO records')) return null
      isFrozen = owner.process.child.kill('SIGSTOP')
      // The first message is complete, so the transaction is no longer idle.
      return 1 + chunk.readInt32BE(1)
    }
    await until('the freeze', () => isFrozen)
    expect(await deployment.ownerOf(code, other)).not.toBe(owner)
    await expectTakeover()
  })

  test("if its owner's main connection is lost for good, although the other connections work", async () => {
    const { owner, instructor, expectTakeover } = await startRunningClass()
    owner.toDatabase.isRefusing = true
    owner.toDatabase.connections[0]!.destroy()
    await until('the owner to let go', () => instructor.closed !== null)
    await expectTakeover()
    expect(await statusOf(`${owner.url}/readyz`)).toBe(503)
  })
})

describe.skipIf(isDeploymentMissing())('a server keeps its class', () => {
  test('while its main connection waits for a lock, and stays ready', async () => {
    const { deployment, code, owner, expectNoTakeover } = await startRunningClass()
    const blocker = await deployment.database.connect()
    onTestFinished(() => blocker.end())
    await blocker.query(`BEGIN; SELECT 1 FROM classes WHERE class_id = '${code}' FOR UPDATE`)
    await expectNoTakeover()
    expect(await statusOf(`${owner.url}/readyz`)).toBe(200)
  })

  test('if the connection for its polls goes silent', async () => {
    const { owner, expectNoTakeover } = await startRunningClass()
    let stalled: number | null = null
    owner.toDatabase.stallAt = (chunk, connection) => {
      // Between transactions, where the database's idle timeout does not close the connection.
      if (connection === 1 && chunk.includes('BEGIN')) stalled = connection
      return connection === stalled ? 0 : null
    }
    await until('a poll', () => stalled !== null)
    await expectNoTakeover()
  })

  test('if the server that asks for it is cut off from Redis', async () => {
    const { other, expectNoTakeover } = await startRunningClass()
    other.toRedis.partition()
    await expectNoTakeover()
  })

  test('through a stall that fails one health check', async () => {
    const { deployment, code, owner, other } = await startRunningClass()
    owner.process.child.kill('SIGSTOP')
    const lookup = deployment.ownerOf(code, other)
    await sleep(2_300)
    owner.process.child.kill('SIGCONT')
    await lookup
    expect(await deployment.epochOf(code)).toBe(1)
  })
})
