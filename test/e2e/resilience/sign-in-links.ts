import { deriveKeys } from '#server/infra/secrets.ts'
import type { PersonalLinks } from '#shared/wire/work.ts'
import { texts as homeworkText } from '#text/homework'
import { texts as identityText } from '#text/identity'
import { texts as playText } from '#text/play'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { httpRequest } from '../../server/harness/played-class.ts'
import { createClassWithHomework } from '../homework/steps.ts'

/** The pages that take a credential from their address. */
export const SIGN_IN_PAGES = ['instructor', 'grades', 'projector', 'play', 'sheet', 'homework'] as const

/** Creates a class with Ana on its list. Returns a link to each page that takes a credential, and a text on it. */
export async function createSignInLinks(url: string) {
  const { code, path: homework, tab } = await createClassWithHomework(url)
  const secret = tab.slice(tab.indexOf('#') + 1)
  const work = `/api/classes/${code}/work`
  await httpRequest(url, `${work}/list`, {
    keys: [secret],
    method: 'POST',
    body: { people: [{ key: 'a', name: 'Ana' }] },
  })
  const { token } = (await httpRequest<PersonalLinks>(url, `${work}/links`, { keys: [secret] })).body.links[0]!
  const link = (path: string, prefix: string, credential: string, text: string) => {
    const hash = `#${prefix}${credential}`
    return { path, hash, url: url + path + hash, credential, text }
  }
  return {
    instructor: link('/instructor', `${code}.`, secret, lessonPlanText.next.puzzle),
    grades: link(`/grades?class=${code}`, '', secret, 'day 1'),
    projector: link('/projector', `${code}.`, deriveKeys(secret).projector, 'day 1'),
    play: link(`/play?code=${code}`, 'name=Ana&seat=', token, playText.meet({ name: 'Ana' })),
    sheet: link(`/sheet?class=${code}`, 'name=Ana&seat=', token, `${identityText.home.signedInAs} Ana`),
    homework: link(homework, 'name=Ana&seat=', token, `${homeworkText.youAre} Ana`),
  }
}
