import { connect } from 'node:net'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { listAssets } from '#server/http/site/assets.ts'
import { inBatches } from '../../../helpers/in-batches.ts'
import { createTestClass, expectOk, until } from '../../../server/harness/classroom.ts'
import { rawRequest, UPGRADE_HEADERS } from '../../../server/harness/public-link.ts'
import { REPO_ROOT } from '../../../helpers/repo-root.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { encodeRequest, hostileFrames, hostileRequests } from '../../hostile-requests.ts'
import { LINK_HOST, startLinkedTarget } from '../../linked-target.ts'
import { reserveSeat, studentJoinOptions } from '../../raw-socket.ts'

/** A connection that is silent for this long is reset. The server may rightly be waiting for the rest of a request. */
const SILENCE_MS = 40
const JOINS_PER_REQUEST = 1 / 30

/**
 * Sends bytes on a new connection, and then resets it. `afterJoin` is sent once a room has greeted. Resolves to the
 * first status that arrived, or to 0.
 */
function exchange(url: string, bytes: Buffer, afterJoin?: Buffer): Promise<number> {
  const socket = connect(Number(new URL(url).port), '127.0.0.1')
  const resetAfterSilence = (): void => void socket.setTimeout(SILENCE_MS, () => socket.resetAndDestroy())
  let received = ''
  let unsent = afterJoin
  socket.on('error', () => {}).write(bytes, () => afterJoin ?? resetAfterSilence())
  socket.setEncoding('latin1').on('data', (chunk: string) => {
    received += chunk
    if (unsent === undefined || !received.includes('schema')) return
    socket.write(unsent, resetAfterSilence)
    unsent = undefined
  })
  return new Promise(resolve => socket.once('close', () => resolve(Number(received.slice(9, 12)))))
}

export const hostileInput: Attack = {
  description: 'generated paths, headers, methods and frames reach both listeners in a round, the link closed and open',
  isHeavy: true,
  async run(context) {
    const { server, listener, openLink } = await startLinkedTarget(context)
    const { opened, instructor, students } = await createTestClass(server.url, 3)
    const { code } = opened
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 3, minutes: 10 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    const { token } = await students.pop()!.first('welcome')
    const asset = listAssets(join(REPO_ROOT, 'dist/assets')).find(name => name.endsWith('.js'))!
    const requestCount = context.loadSize({ test: 300, measured: 3_000 })
    const statuses: number[] = []

    async function attackListener(url: string, host: string, joinStatus: number): Promise<void> {
      const seed = statuses.length
      const requests = await fc.sample(hostileRequests({ host, code, token, asset }), { seed, numRuns: requestCount })
      statuses.push(...(await inBatches(requestCount, n => exchange(url, requests[n]!))))
      await rawRequest(`${server.url}/api/ping`).catch(() => until('the end of the server', () => !server.alive))
      assertBlocked(server.alive, `the server ended: ${/^\w*Error: .*/m.exec(server.output)?.[0]}`)
      for (const frames of await fc.sample(hostileFrames, { seed, numRuns: requestCount * JOINS_PER_REQUEST })) {
        const { processId, sessionId } = await reserveSeat(server.url, code, studentJoinOptions('', token))
        const upgrade = encodeRequest('GET', `/${processId}/${code}?sessionId=${sessionId}`, {
          host,
          ...UPGRADE_HEADERS,
        })
        statuses.push(await exchange(url, upgrade, frames))
        assertBlocked(statuses.at(-1) === joinStatus, `a student's upgrade got status ${statuses.at(-1)}`)
      }
    }

    for (const isOpen of [false, true]) {
      if (isOpen) await openLink(opened)
      await attackListener(server.url, new URL(server.url).host, 101)
      await attackListener(listener, LINK_HOST, isOpen ? 101 : 404)
    }
    const failure = /.*"level":"error".*/.exec(server.output)?.[0]
    assertBlocked(failure === undefined, `a handler failed: ${failure}`)
    assertBlocked(
      [instructor, ...students].every(({ closed }) => closed === null),
      'a page lost its connection',
    )
    // Only a running round accepts an action.
    for (const student of students) await expectOk(student.act({ kind: 'start-election' }))
    const seen = [...new Set(statuses)].filter(status => status > 0).toSorted((a, b) => a - b)
    return `the round went on, and no handler failed; ${statuses.length} connections got ${seen.join(', ')}`
  },
}
