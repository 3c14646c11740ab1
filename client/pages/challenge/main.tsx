import '../../style/index.css'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { texts } from '#text/challenges/page'
import { mountPage } from '../../components/mount.ts'
import { pathTo } from '../../navigation/paths.ts'
import { ChallengePage } from './challenge-page.tsx'

void loadChallenge(new URLSearchParams(location.search).get('mission') ?? '').then(challenge => {
  if (challenge === null) location.replace(pathTo(`/course${location.search}`))
  else mountPage(texts.pageTitle({ title: challenge.text.title }), <ChallengePage challenge={challenge} />)
})
