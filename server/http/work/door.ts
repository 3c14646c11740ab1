import express from 'express'
import type { Request, RequestHandler, Response } from 'express'
import { readCode } from '#shared/classroom/class-code.ts'
import { REFUSED } from '#shared/wire/messages.ts'
import type { Parsed } from '#shared/wire/parse.ts'
import { CONTENT_BYTES_MAX, readItemKey } from '#shared/wire/work.ts'
import type { Item } from '#shared/wire/work.ts'
import { recordOf } from '../../class/record-store.ts'
import { networkOf } from '../../infra/networks.ts'
import { WindowCounter } from '../../infra/rate-limits.ts'
import { tooMuch, WorkRefused } from '../../work/refusal.ts'
import type { Visit } from '../../work/roll.ts'
import type { Asker } from '../bearer-keys.ts'
import { refuse, TOO_MANY } from '../errors.ts'
import { askerOf, turnAway } from '../recording-access.ts'
import type { RecordingPorts } from '../recording-access.ts'

/** Requests in a window, by key: a page that saves as one types makes ten, an instructor who marks fast a hundred. */
const ASKED_MAX = { student: 50, instructor: 400, anyone: 200 } as const satisfies Record<Asker['role'], number>
const WINDOW_MS = 10_000
/** The largest content, and what stands around it. */
const BODY_BYTES_MAX = Math.max(...Object.values(CONTENT_BYTES_MAX)) + 4_096

const readJson = express.json({ limit: BODY_BYTES_MAX, type: 'application/json', strict: true })

/** A request that was let in. `item` and `body` throw `WorkRefused` for what cannot be read. */
interface Admitted<A extends Asker> {
  visit: Visit
  asker: A
  /** Of the path's `:student` and `:exercise`. */
  student: string
  exercise: string
  item: () => Item
  body: <T>(parse: (body: unknown) => Parsed<T>) => Promise<T>
}

/** Makes the handler of a route that is for one role alone; `anyone`: for all. It sends what `answer` gives. */
export type Door = <R extends Asker['role']>(
  role: R,
  answer: (admitted: Admitted<Extract<Asker, { role: R }>>) => object | Promise<object>,
) => RequestHandler

const ONLY = {
  student: 'Your seat is not known in this class. Ask your instructor for a link to it.',
  instructor: 'Only an instructor of the class can do this.',
} as const

/** Who may ask about work, and how often. A body is read only once its sender is known. */
export function workDoor(ports: RecordingPorts): Door {
  const asked = {
    student: new WindowCounter(ASKED_MAX.student, WINDOW_MS),
    instructor: new WindowCounter(ASKED_MAX.instructor, WINDOW_MS),
    anyone: new WindowCounter(ASKED_MAX.anyone, WINDOW_MS),
  }

  /** Null once the request was refused. */
  async function admit(
    role: Asker['role'],
    request: Request,
    response: Response,
  ): Promise<{ visit: Visit; asker: Asker } | null> {
    const code = readCode(String(request.params['code']))
    const row = code === null ? null : await ports.store.readClass(code)
    const network = networkOf(request.ip)
    const nowMs = performance.now()
    if (row === null) return turnAway(ports, row, request, response, '')
    const asker = askerOf(ports, row, request, response)
    if (asker === null) return null
    if (role !== 'anyone' && asker.role !== role) return turnAway(ports, row, request, response, ONLY[role])
    // Without a key, that a request is let in tells that its code has a class.
    if (asker.role === 'anyone' && ports.failures.isOver(network, nowMs))
      throw new WorkRefused(REFUSED.tooMany, TOO_MANY)
    const record = recordOf(row)
    const key = `${row.classId} ${asker.role === 'student' ? asker.id : asker.role === 'instructor' ? asker.rank : network}`
    if (record === null)
      throw new WorkRefused(REFUSED.ended, 'The names of this class were removed, and all its work with them.')
    if (asked[asker.role].isOver(key, nowMs)) throw tooMuch()
    asked[asker.role].note(key, nowMs)
    return {
      visit: { code: row.classId, open: row.open, record, network },
      asker: role === 'anyone' ? { role } : asker,
    }
  }

  return (role, answer) => async (request, response) => {
    response.setHeader('Cache-Control', 'no-store')
    try {
      const admitted = await admit(role, request, response)
      if (admitted === null) return
      const told = await answer({
        visit: admitted.visit,
        // Nobody of another role is admitted.
        asker: admitted.asker as Extract<Asker, { role: typeof role }>,
        student: String(request.params['student']),
        exercise: String(request.params['exercise']),
        item: () => itemOf(request),
        body: parse => bodyOf(request, response, parse),
      })
      response.json(told)
    } catch (error) {
      if (!(error instanceof WorkRefused)) throw error
      refuse(response, error.status, error.message)
    }
  }
}

function itemOf(request: Request): Item {
  const item = readItemKey(String(request.params['item']))
  if (item === null)
    throw new WorkRefused(REFUSED.malformed, 'An item is named by its kind, its name and its occasion.')
  return item
}

async function bodyOf<T>(request: Request, response: Response, parse: (body: unknown) => Parsed<T>): Promise<T> {
  await new Promise<void>((done, failed) => {
    readJson(request, response, (error?: unknown) => (error instanceof Error ? failed(error) : done()))
  })
  const parsed = parse(request.body)
  if (!parsed.ok) throw new WorkRefused(REFUSED.malformed, parsed.reason)
  return parsed.value
}
