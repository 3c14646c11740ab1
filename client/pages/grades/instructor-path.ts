import type { ClassAccess } from '../../link/api/access.ts'
import { pathTo } from '../../link/page/paths.ts'
import { findSavedClass } from '../../link/storage/saved-classes.ts'

/** Returns the URL of a class's instructor view. It has the key only if this browser has not saved it. */
export const instructorPath = ({ code, key }: ClassAccess, query: '' | '?students' = ''): string =>
  pathTo(`/instructor${query}#${code}${findSavedClass(code)?.secret === key ? '' : `.${key}`}`)
