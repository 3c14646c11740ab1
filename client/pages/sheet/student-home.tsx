import type { OwnWork } from '#shared/wire/work.ts'
import { Button } from '../../components/controls.tsx'
import { OpenHomeworkList } from '../../components/homework/open-homework.tsx'
import '../../components/identity/identity.css'
import type { ClassAccess } from '../../link/api/access.ts'
import { pathTo } from '../../link/page/paths.ts'
import { personalUrl } from '../../link/page/personal-link.ts'
import { listPreviousStudents } from '../../link/storage/identities.ts'
import { texts } from '#text/identity'
import { seatFragment } from '../../link/storage/seats.ts'
import { SignInNotice } from '../../components/identity/sign-in.tsx'

/** What a personal link opens with: who the student is, the way into the game, and their homework. */
export function StudentHome({ access: { code, key }, own }: { access: ClassAccess; own: OwnWork }) {
  const t = texts.home
  return (
    <section class="identity-section">
      <div class="identity-home">
        <p>
          {t.signedInAs}{' '}
          <b>
            <bdi>{own.student.name}</bdi>
          </b>
          .
        </p>
        {listPreviousStudents(code)
          .filter(({ token }) => token !== key)
          .map(previous => (
            <a key={previous.student.id} href={personalUrl(code, previous)}>
              {t.switchTo({ name: previous.student.name })}
            </a>
          ))}
        {own.open && (
          <Button
            kind="primary"
            iconAfter="right"
            onClick={() => location.assign(pathTo(`/play?code=${code}`) + seatFragment(code))}
          >
            {t.joinGame}
          </Button>
        )}
      </div>
      <SignInNotice />
      <OpenHomeworkList code={code} ownWork={own} />
    </section>
  )
}
