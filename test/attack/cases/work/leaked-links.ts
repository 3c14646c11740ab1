import type { OwnPiece, PersonalLinks, StudentCredentials } from '#shared/wire/work.ts'
import { netsplit } from '../../../server/cli/run.ts'
import { joinAt, until } from '../../../server/harness/classroom.ts'
import { createShareLink, fetchRecordingInfo, playedClass } from '../../../server/harness/played-class.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithListedAna, firstWrite, SHEET } from './fixtures.ts'

export const leakedLinks: Attack = {
  description: 'a thief uses the personal links that he got with a leaked key, after all were renewed',
  async run({ target: { url, folder } }) {
    for (const action of ['page', 'renew-links', 'new-key --leaked']) {
      const { code, secret, request, ana, ada, eve } = await createClassWithListedAna(url)
      // The key also makes links for students who are not on the list.
      const adaLink = (await request<StudentCredentials>(secret, 'POST', `/students/${ada.student.id}/seat`)).body
      const stolen = [ana.token, adaLink.token]
      for (const token of stolen) await request(token, 'PUT', `/own/${SHEET}`, firstWrite('draft', false))
      const pages = await Promise.all(stolen.map(token => joinAt(url, code, { role: 'student', name: '', token })))
      let key = secret
      if (action === 'page') await request(secret, 'POST', '/links')
      else {
        const { out } = await netsplit(['classes', ...action.split(' '), code, '--data', folder])
        key = /#\w{6}\.(\S+)/.exec(out)?.[1] ?? secret
      }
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
