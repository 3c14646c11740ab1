import type { Exercise } from '#shared/classroom/exercises.ts'
import type { HomeworkPasses } from '#shared/wire/homework.ts'
import type { ClassWork, OwnPiece, PersonalLinks, StudentCredentials } from '#shared/wire/work.ts'
import { netsplit } from '../../../server/cli/run.ts'
import { joinAt, until } from '../../../server/harness/classroom.ts'
import { createShareLink, fetchRecordingInfo, playedClass } from '../../../server/harness/played-class.ts'
import { taskOf } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithListedAna, firstWrite, SHEET } from './fixtures.ts'

const RENEWALS = ['page', 'renew-links', 'new-key --leaked']

/** Renews all links in one of the `RENEWALS` ways, and returns the instructor's key afterwards. */
async function renew(
  action: string,
  { code, secret, request }: Awaited<ReturnType<typeof createClassWithListedAna>>,
  folder: string,
): Promise<string> {
  if (action === 'page') return request(secret, 'POST', '/links').then(() => secret)
  const { out } = await netsplit(['classes', ...action.split(' '), code, '--data', folder])
  return /#\w{6}\.(\S+)/.exec(out)?.[1] ?? secret
}

export const leakedLinks: Attack = {
  description: 'a thief uses the personal links that he got with a leaked key, after all were renewed',
  async run({ target: { url, folder } }) {
    for (const action of RENEWALS) {
      const created = await createClassWithListedAna(url)
      const { code, secret, request, ana, ada, eve } = created
      // The key also makes links for students who are not on the list.
      const adaLink = (await request<StudentCredentials>(secret, 'POST', `/students/${ada.student.id}/seat`)).body
      const stolen = [ana.token, adaLink.token]
      for (const token of stolen) await request(token, 'PUT', `/own/${SHEET}`, firstWrite('draft', false))
      const pages = await Promise.all(stolen.map(token => joinAt(url, code, { role: 'student', name: '', token })))
      const key = await renew(action, created, folder)
      const { links } = (await request<PersonalLinks>(key, 'GET', '/links')).body
      const read = (token: string) => request<OwnPiece>(token, 'GET', `/own/${SHEET}`)
      for (const token of stolen) assertBlocked((await read(token)).status === 403, `${action}: an old link works`)
      await until('the old connections to close', () => pages.every(({ closed }) => closed !== null))
      const drafts = await Promise.all(links.map(async ({ token }) => (await read(token)).body.content))
      assertBlocked(drafts.filter(draft => draft === 'draft').length === 2, `${action}: a student lost work`)
      assertBlocked((await read(eve.token)).status === 200, `${action}: a student without a link was signed out`)
    }
    return 'the links and their connections ended, from the page and from the command line'
  },
}

export const leakedMerge: Attack = {
  description: 'a thief merges his names with typed ones, in both directions, and copies the homework passes',
  async run({ target: { url, folder } }) {
    for (const action of ['page', 'new-key --leaked']) {
      const created = await createClassWithListedAna(url)
      const { code, secret, request, ada, eve } = created
      const enrol = async (name: string) => (await request<StudentCredentials>('', 'POST', '/students', { name })).body
      const [ben, mallory] = [await enrol('Ben'), await enrol('Mallory')]
      await enrol('Cy')
      for (const { token } of [ada, ben]) await request(token, 'PUT', `/own/${SHEET}`, firstWrite('draft', false))
      const merges = [
        { from: eve.student.id, into: ada.student.id },
        { from: ben.student.id, into: mallory.student.id },
      ]
      const merge = (pairs: typeof merges) => request(secret, 'POST', '/students/merge', { merges: pairs })
      assertBlocked((await merge(merges)).status === 422, 'two browsers were signed in by one confirmation')
      for (const pair of merges) await merge([pair])
      const { students } = (await request<ClassWork>(secret, 'GET', '')).body
      assertBlocked(students.filter(({ browserCount }) => browserCount === 2).length === 2, 'the roster shows nothing')
      const { id: _id, ...spec } = taskOf('election').exercise
      const { id } = (await request<Exercise>(secret, 'POST', '/homework', spec)).body
      const fetchPasses = async (key: string): Promise<unknown[]> =>
        Object.values((await request<HomeworkPasses>(key, 'GET', `/homework/${id}/passes`)).body).flat()
      const stolenPasses = await fetchPasses(secret)
      const stolen = [eve.token, mallory.token]
      const pages = await Promise.all(stolen.map(token => joinAt(url, code, { role: 'student', name: '', token })))

      const key = await renew(action, created, folder)
      const read = (token: string) => request<OwnPiece>(token, 'GET', `/own/${SHEET}`)
      for (const token of stolen) assertBlocked((await read(token)).status === 403, `${action}: the thief reads on`)
      await until("the thief's connections to close", () => pages.every(({ closed }) => closed !== null))
      const { links } = (await request<PersonalLinks>(key, 'GET', '/links')).body
      const drafts = await Promise.all(links.map(async ({ token }) => (await read(token)).body.content))
      assertBlocked(drafts.filter(draft => draft === 'draft').length === 2, `${action}: a student lost work`)
      const passes = await fetchPasses(key)
      assertBlocked(!passes.some(pass => stolenPasses.includes(pass)), `${action}: a stolen pass is still valid`)
    }
    return 'his tokens, connections and passes ended, and the students found their work under new links'
  },
}

export const leakedShare: Attack = {
  description: 'a thief shares a round with its names, and opens it after the leaked key was replaced',
  async run({ target: { url, folder } }) {
    const { opened, recordings } = await playedClass(url, 1)
    const { id } = (await createShareLink(url, recordings[0]!, opened.secret)).body
    assertBlocked((await fetchRecordingInfo(url, id)).status === 200, 'the round was not shared')
    await netsplit(['classes', 'new-key', opened.code, '--leaked', '--data', folder])
    assertBlocked((await fetchRecordingInfo(url, id)).status === 404, 'the share link still works')
    return 'the share link ended with the key'
  },
}
