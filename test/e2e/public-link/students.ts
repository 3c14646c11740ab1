// A program that plays scripted students through the real cards and the browser's connection code:
// `students.ts URL CODE COUNT`. It answers each message from its parent with a `StudentReport` for each of them.

import { connectToRoom } from '#client/room/connection.ts'
import { createDialer } from '#client/room/join-room.ts'
import { systemClock } from '#server/infra/clock.ts'
import { CardStudent } from '../../server/harness/card-student.ts'
import { answerMessily, SLOW_THINK_MS } from '../../server/harness/messy-class.ts'

export interface StudentReport {
  state: string
  /** How often the connection was lost. */
  lossCount: number
  /** Every node that the student was given. */
  nodes: string[]
  /** The kinds of the actions that the server acknowledged, in order. */
  acknowledged: string[]
  /** The numbers of actions that were made without a connection, that await a reply, and that were refused. */
  offlineCount: number
  pendingCount: number
  refusals: string[]
  /** The recording of the student's cluster, once it has been downloaded. */
  recording: string | null
}

const [url = '', code = '', count] = process.argv.slice(2)

function play(name: string): StudentReport {
  const report: StudentReport = {
    state: '',
    lossCount: 0,
    nodes: [],
    acknowledged: [],
    offlineCount: 0,
    pendingCount: 0,
    refusals: [],
    recording: null,
  }
  let token: string | undefined
  const student = new CardStudent({
    name,
    clock: systemClock,
    strategy: answerMessily,
    thinkMs: SLOW_THINK_MS,
    send(_type, { action }) {
      if (action === undefined) return void link.request('play', {})
      report.pendingCount++
      if (report.state !== 'live') report.offlineCount++
      void link.request('act', { action }).then(result => {
        report.pendingCount--
        if (result.ok) report.acknowledged.push(action.kind)
        else report.refusals.push(JSON.stringify(result.reason))
      })
    },
  })
  const link = connectToRoom(
    code,
    () => ({ role: 'student', name, ...(token !== undefined && { token }) }),
    {
      welcome: body => (token = body.token),
      self(body) {
        if (!report.nodes.includes(body.self.id)) report.nodes.push(body.self.id)
        student.receive({ type: 'self', body })
      },
      step: body => student.receive({ type: 'step', body }),
      crashed: body => student.receive({ type: 'crashed', body }),
      frozen: body => student.receive({ type: 'frozen', body }),
      recordings(body) {
        student.receive({ type: 'recordings', body })
        void fetch(`${url}/api/recordings/${body.recordings[0]?.id}`).then(
          async response => (report.recording = await response.text()),
        )
      },
    },
    createDialer(() => url),
  )
  link.state.subscribe(state => {
    if (state === 'lost' && report.state === 'live') report.lossCount++
    report.state = state
  })
  return report
}

// The connection listens for the events of a browser's window.
Object.assign(globalThis, { addEventListener() {} })
const reports = Array.from({ length: Number(count) }, (_, index) => play(`Student ${index + 1}`))
process.on('message', () => process.send?.(reports))
