import '../../style/index.css'
import './join.css'
import { parseCodeFromUrl, loadTheme } from '../../storage/seats.ts'
import { DeferredPicture, JoinPage } from './join-page.tsx'
import { texts } from '#text/join'
import { mount } from '../../components/mount.ts'
import { currentPath, isStaticSite } from '../../navigation/paths.ts'

document.documentElement.dataset['theme'] = loadTheme()
if (isStaticSite) {
  document.title = 'Netsplit'
  void import('./site-page.tsx').then(({ SitePage }) =>
    mount(<SitePage title={texts.joinTitle} picture={<DeferredPicture />} />),
  )
} else {
  document.title = texts.joinPageTitle
  mount(<JoinPage code={parseCodeFromUrl({ search: location.search, hash: location.hash, pathname: currentPath() })} />)
}
