// The operator's commands beside real server processes, on both stores.

import { spawnSync } from 'node:child_process'
import { readFileSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import * as api from '#client/api/work.ts'
import { fetchLessons, postLesson } from '#client/api/lessons.ts'
import { codeBlocks, documentAt } from '../../docs/documents.ts'
import { isMissing, postgresFolder } from '../../helpers/needs.ts'
import {
  expectOk,
  factsOf,
  joinAt,
  openClassAt,
  retryUntilAdmitted,
  startRound,
  startTestServer,
  until,
} from '../harness/classroom.ts'
import { ServerProcesses } from '../harness/server-process.ts'
import { makeWorksheet } from '../harness/sheet.ts'
import { PASSWORD, startDatabase } from '../store/database.ts'
import type { DatabaseServer } from '../store/database.ts'
import { createClassWithStudents, ITEM, routeFetchTo, unwrap } from '../coursework/work-fixtures.ts'
import { netsplit } from './run.ts'
import { createClassWithListedAna } from '../../attack/cases/work/fixtures.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'

type StoreKind = 'SQLite' | 'PostgreSQL'
interface Place {
  NETSPLIT_DATA: string
  DATABASE_URL: string
}

const hasPostgres = !isMissing('postgres')
let database: DatabaseServer
let home: string
let programs: ServerProcesses
let currentUrl = ''
let placeCount = 0

beforeAll(async () => {
  if (!hasPostgres) return
  database = await startDatabase()
})
beforeEach(() => {
  home = temporaryFolder()
  programs = new ServerProcesses(home)
  routeFetchTo(() => currentUrl)
  return () => {
    vi.unstubAllEnvs()
  }
})

const emptyPlace = async (kind: StoreKind): Promise<Place> => ({
  NETSPLIT_DATA: join(home, `data${++placeCount}`),
  DATABASE_URL: kind === 'SQLite' ? '' : await database.emptyUrl(),
})

async function serve(place: Place) {
  const server = await programs.serve({ ...place })
  currentUrl = server.url
  return server
}

/**
 * Saves the start of a process. A test that reads the files needs one: closing a file drops the process's locks on it.
 */
async function serveInProcess({ NETSPLIT_DATA: folder, DATABASE_URL }: Place) {
  const server = await startTestServer({ folder, databaseUrl: DATABASE_URL || undefined })
  closeLater(() => server.stop())
  currentUrl = server.url
  return server
}

function run(place: Place, line: string) {
  vi.stubEnv('NETSPLIT_DATA', place.NETSPLIT_DATA)
  vi.stubEnv('DATABASE_URL', place.DATABASE_URL)
  return netsplit(line.split(' '), home)
}

const get = (path: string, key = ''): Promise<Response> =>
  fetch(path, { headers: key === '' ? {} : { authorization: `Bearer ${key}` } })

// Both stores write the same kind of backup file, so these two cases cover the backup and the restore of each.
describe.for([
  ['SQLite', 'PostgreSQL'],
  ['PostgreSQL', 'SQLite'],
] as const)('a backup of %s, restored into %s', ([from, to]) => {
  test.skipIf(!hasPostgres)(
    'has equal classes, lessons, work, grades and recordings, and its round continues',
    async () => {
      const source = await emptyPlace(from)
      const first = await serve(source)
      expect(first.out()).toContain('It is new and empty.')
      const { instructor: access, students } = await createClassWithStudents(first.url, 2)
      const other = await openClassAt(first.url, 'Łódź 王')
      for (const student of students) {
        const writer = api.createPieceWriter(student, ITEM, 0)
        await unwrap(writer.submit(makeWorksheet(`It’s “fine”, ${student.id}`)))
        await unwrap(writer.save(makeWorksheet('a later draft')))
        await unwrap(
          api.gradeSubmission(access, { student: student.id, item: ITEM }, { of: 1, level: 'excellent', line: 'Good' }),
        )
      }
      await unwrap(postLesson(access, { ...firstLesson, title: 'Monday' }))
      const asInstructor = { role: 'instructor', secret: access.key } as const
      const instructor = await joinAt(first.url, access.code, asInstructor)
      await joinAt(first.url, access.code, { role: 'student', name: '', token: students[0]!.key })
      await startRound(instructor, 3)
      await expectOk(instructor.command({ kind: 'end' }))
      const { recordings } = await instructor.first('recordings', body => body.recordings.length > 0)
      const readAll = async () => ({
        other: await (await get(`/api/classes/${other.code}`)).json(),
        results: await (await get(`/api/classes/${access.code}/seatings`, access.key)).json(),
        lessons: await unwrap(fetchLessons(access)),
        pieces: (await unwrap(api.fetchClassWork(access))).pieces,
        submissions: await Promise.all(
          students.map(({ id }) => unwrap(api.fetchSubmission(access, { student: id, item: ITEM }))),
        ),
        drafts: await Promise.all(students.map(student => unwrap(api.fetchOwnPiece(student, ITEM)))),
        recordings: await Promise.all(recordings.map(async ({ id }) => (await get(`/api/recordings/${id}`)).text())),
      })
      instructor.clearReceived()
      await startRound(instructor, 3, false, { level: 'L2' })
      await until('some facts', () => factsOf(instructor, 0).length > 10)
      const before = await readAll()
      expect(before.pieces).toMatchObject([{ grade: { level: 'excellent' } }, { grade: { level: 'excellent' } }])
      expect(before.results).toMatchObject({ rounds: [{ clusters: [{ metrics: { level: 'L0' } }] }] })
      expect(parseRecording(before.recordings[0]!).ok).toBe(true)
      const factsBefore = factsOf(instructor, 0)

      expect((await run(source, 'backup saved')).out).toContain('2 classes, 2 submissions and 2 recordings')
      expect((await run(source, 'restore saved --replace')).err).toContain('a server is using it')
      expect([instructor.closed, instructor.lobby.phase, instructor.lobby.paused]).toEqual([null, 'round', false])

      const target = await emptyPlace(to)
      expect(await run(target, 'restore saved')).toMatchObject({ status: 0, err: '' })
      await first.kill()
      const second = await serve(target)
      expect(second.out()).toContain('It holds 2 classes.')
      expect(second.out()).toContain(to === 'SQLite' ? target.NETSPLIT_DATA : 'the PostgreSQL database postgres on /')
      expect(second.out()).not.toContain(encodeURIComponent(PASSWORD))
      expect(await readAll()).toEqual(before)
      const resumed = await joinAt(second.url, access.code, asInstructor)
      expect(resumed.lobby).toMatchObject({ phase: 'round', round: 2, paused: true })
      await until('the facts', () => factsOf(resumed, 0).length >= factsBefore.length)
      expect(factsOf(resumed, 0).slice(0, factsBefore.length)).toEqual(factsBefore)
      const restoredCount = factsOf(resumed, 0).length
      await expectOk(resumed.command({ kind: 'resume' }))
      await until('the round to continue', () => factsOf(resumed, 0).length > restoredCount)
      resumed.clearReceived()
      await expectOk(resumed.command({ kind: 'end' }))
      const ended = await resumed.first('recordings', body =>
        body.recordings.some(({ id }) => id !== recordings[0]!.id),
      )
      const read = parseRecording(await (await get(`/api/recordings/${ended.recordings.at(-1)!.id}`)).text())
      expect(read.ok && replay(read.recording, read.damage)).toMatchObject({
        damage: null,
        digestOk: true,
        closed: true,
      })
    },
  )
})

describe.for(['SQLite', 'PostgreSQL'] as const)("a laptop's backup, restored beside an empty server on %s", kind => {
  test.skipIf(kind === 'PostgreSQL' && !hasPostgres)(
    "is served at once with its keys and personal links, within the server's own storage limit",
    async () => {
      const laptop = await emptyPlace('SQLite')
      const old = await startTestServer({ folder: laptop.NETSPLIT_DATA })
      currentUrl = old.url
      const { code, secret, ana } = await createClassWithListedAna(old.url).finally(() => old.stop())
      await run(laptop, 'backup saved')

      const place = await emptyPlace(kind)
      const { url } = await programs.serve({ ...place, STORAGE_MAX_MB: '70' })
      expect(await run(place, 'restore saved')).toMatchObject({ status: 0, err: '' })
      const instructor = await joinAt(url, code, { role: 'instructor', secret })
      const student = await joinAt(url, code, { role: 'student', name: '', token: ana.token })
      expect(await student.first('welcome')).toMatchObject({ isListed: true })
      await startRound(instructor, 3)
      expect((await run(place, 'classes')).out).toContain('Storage: 0.1 of 70 MB.')
      expect((await run(place, 'restore saved --replace')).err).toContain('it holds classes')
    },
  )
})

describe.for(['SQLite', 'PostgreSQL'] as const)('netsplit classes beside a server on %s', kind => {
  const isSkipped = kind === 'PostgreSQL' && !hasPostgres

  test.skipIf(isSkipped).for(['lobby', 'round'])('replaces all instructor keys in the %s', async phase => {
    const place = await emptyPlace(kind)
    const { url } = await serveInProcess(place)
    const { code, secret } = await openClassAt(url)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    const { coInstructor, projector } = (await instructor.first('instructorWelcome')).links!
    const colleague = await joinAt(url, code, { role: 'instructor', secret: coInstructor })
    const { token } = await (await joinAt(url, code, { role: 'student', name: 'Ada' })).first('welcome')
    if (phase === 'round') await startRound(instructor, 3)

    const { out } = await run(place, `classes new-key ${code} --url https://school.example/netsplit/`)
    expect(out).toContain(`netsplit classes renew-links ${code}`)
    const newSecret = out.split(`https://school.example/netsplit/instructor#${code}.`)[1]?.split('\n')[0] ?? ''
    await until('the old connections to close', () => instructor.closed !== null && colleague.closed !== null)
    const again = await retryUntilAdmitted('the new key', () =>
      joinAt(url, code, { role: 'instructor', secret: newSecret }),
    )
    expect(again.lobby.phase).toBe(phase)
    await joinAt(url, code, { role: 'student', name: '', token })
    for (const key of [secret, coInstructor]) {
      await expect(joinAt(url, code, { role: 'instructor', secret: key })).rejects.toMatchObject({ code: 403 })
      expect((await api.fetchClassWork({ code, key })).ok).toBe(false)
    }
    const { links } = await again.first('instructorWelcome')
    const statusWith = async (key: string): Promise<number> => (await get(`/api/projector/${code}`, key)).status
    expect([await statusWith(projector), await statusWith(links!.projector)]).toEqual([403, 200])
  })

  test.skipIf(isSkipped)('ends the personal links together with a leaked key', async () => {
    const place = await emptyPlace(kind)
    const { url } = await serveInProcess(place)
    const { code, request, ana } = await createClassWithListedAna(url)
    await run(place, `classes new-key ${code} --leaked`)
    expect((await request(ana.token, 'GET', '/own')).status).toBe(403)
  })

  test.skipIf(isSkipped)('lists classes, and deletes one in mid-round without disturbing another', async () => {
    const place = await emptyPlace(kind)
    const { url } = await serve(place)
    const [doomed, other] = [await openClassAt(url, 'Zebulon'), await openClassAt(url, 'Other')]
    const instructor = await joinAt(url, doomed.code, { role: 'instructor', secret: doomed.secret })
    const bystander = await joinAt(url, other.code, { role: 'instructor', secret: other.secret })
    await joinAt(url, doomed.code, { role: 'student', name: 'Quartermain' })
    await startRound(instructor, 3)
    expect((await run(place, 'classes')).out).toMatch(
      new RegExp(`^${doomed.code} +Zebulon .* 1 +0 +0.1 +in a round$`, 'm'),
    )

    expect((await run(place, `classes delete ${doomed.code} --yes`)).status).toBe(0)
    await until('the connection to close', () => instructor.closed)
    expect((await get(`/api/classes/${doomed.code}`)).status).toBe(404)
    expect((await run(place, 'classes')).out).toContain('\n1 class in')
    await expectOk(bystander.command({ kind: 'set-up', missionId: 'election', level: 'L1', clusterSize: 3 }))
    const files = kind === 'SQLite' ? ['netsplit.sqlite', 'netsplit.sqlite-wal'] : []
    const contents = files.map(name => readFileSync(join(place.NETSPLIT_DATA, name), 'latin1')).join('')
    expect(/Zebulon|Quartermain/.test(contents)).toBe(false)
  })
})

describe.skipIf(!hasPostgres)('restoring into a PostgreSQL database that has classes', () => {
  /** Adds a class to a place, through a server that is stopped again. */
  async function addClass(place: Place, title: string): Promise<void> {
    const server = await startTestServer({ databaseUrl: place.DATABASE_URL })
    await openClassAt(server.url, title).finally(() => server.stop())
  }

  test('needs --replace, sets the old data aside, and changes nothing if an insert fails', async () => {
    const place = await emptyPlace('PostgreSQL')
    await addClass(place, 'Early')
    await run(place, 'backup saved')
    await addClass(place, 'Later')
    expect((await run(place, 'restore saved')).err).toContain('already holds data')

    await database.query('ALTER TABLE classes ADD CONSTRAINT never CHECK (false) NOT VALID', place.DATABASE_URL)
    expect((await run(place, 'restore saved --replace')).status).toBe(2)
    expect((await run(place, 'classes')).out).toContain('2 classes')
    await database.query('ALTER TABLE classes DROP CONSTRAINT never', place.DATABASE_URL)

    const aside = /saved\.replaced-[\w-]+/.exec((await run(place, 'restore saved --replace')).out)?.[0]
    expect((await run(place, 'classes')).out).toMatch(/Early.*\n\n1 class/)
    expect((await run(await emptyPlace('SQLite'), `restore ${aside}`)).out).toContain('Restored 2 classes')
  })

  test('works with the documented pg_dump and pg_restore commands, which fail on a truncated dump', async () => {
    await database.query('CREATE DATABASE documented')
    const place = { NETSPLIT_DATA: '', DATABASE_URL: database.url().replace('/postgres?', '/documented?') }
    const commands = codeBlocks(documentAt('docs/operators/backup.md')).flatMap(({ code }) => code.split('\n'))
    const shell = (program: string): number | null =>
      spawnSync('sh', ['-c', commands.find(line => line.includes(program)) ?? 'false'], {
        cwd: home,
        env: { ...place, HOME: home, PATH: `${postgresFolder()}:${process.env['PATH']}` },
      }).status
    await addClass(place, 'Early')
    expect(shell('pg_dump')).toBe(0)
    await addClass(place, 'Later')
    expect(shell('pg_restore')).toBe(0)
    expect((await run(place, 'classes')).out).toMatch(/Early.*\n\n1 class/)
    const dump = join(home, 'netsplit.dump')
    truncateSync(dump, readFileSync(dump).length - 100)
    expect(shell('pg_restore')).toBe(1)
    expect((await run(place, 'classes')).out).toMatch(/Early.*\n\n1 class/)
  })
})
