import '../../style/index.css'
import './join.css'
import { parseCodeFromUrl, loadTheme } from '../../link/storage/seats.ts'
import { JoinPage } from './join-page.tsx'
import { texts } from '../../texts/join.ts'
import { mount } from '../../components/mount.ts'
import { currentPath } from '../../link/page/paths.ts'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.joinPageTitle
mount(<JoinPage code={parseCodeFromUrl({ search: location.search, hash: location.hash, pathname: currentPath() })} />)
