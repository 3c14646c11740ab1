import type { english } from '../term.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  title: 'Tabla del curso',
  empty: 'Aún no hay nada. Aquí estarán las rondas terminadas y todo lo que se entregue.',
  noStudents: 'Esta clase no tiene nombres, así que no tiene tabla.',
  columns: { label: 'Columnas', all: 'Todo', work: 'Fichas y tareas', rounds: 'Rondas' },
  measures: {
    label: 'Las rondas muestran',
    quality: 'Calidad',
    stars: 'Estrellas del clúster',
    played: 'Tiempo jugado',
  },
  explained: {
    quality:
      'Calidad de las decisiones: qué parte de las jugadas propias fue correcta. Una respuesta tardía no cuenta; no responder cuenta como un error.',
    stars:
      'Las estrellas de todo el clúster: por atender a los clientes, por no tener violaciones y por no tener jugadas incorrectas. No son el resultado de una persona.',
    played: 'Qué parte de la ronda jugó cada estudiante. El resto lo jugó un bot.',
  },
  absentIsNoZero: 'Ausente no es cero: no entra en ninguna media.',
  keys: 'Las flechas mueven por la tabla. Intro ordena una columna o abre una celda.',
  of: (count, all) => `${count} de ${all}`,
  noDecisions: 'sin decisiones',
  notEvaluated: 'sin evaluar',
  toGrade: 'por calificar',
  changed: 'cambiado',
  seat: (cluster, node) => `${cluster}, nodo ${node}`,
  lateCount: count => `${count} tarde`,
  watch: 'Ver la repetición',
  progress: (done, all) => `Repitiendo las rondas: ${done} de ${all} grabaciones.`,
  unreadable: count =>
    `${count === 1 ? 'No se pudo leer una grabación' : `No se pudieron leer ${count} grabaciones`}. Quien jugó allí no cuenta como ausente.`,
  otherSimVersion: ({ recorded, current }) =>
    `Algunas rondas se grabaron con la versión ${recorded} de la simulación. Este Netsplit tiene la versión ${current} y no puede repetirlas.`,
  print: 'Imprimir',
  csv: 'Tablas CSV',
  tables: {
    students: {
      title: 'Estudiantes',
      note: 'Una fila por estudiante: puntos y calidad de las decisiones en cada ronda.',
    },
    rounds: { title: 'Rondas', note: 'Una fila por estudiante y ronda, con sus jugadas y las estrellas del clúster.' },
    work: { title: 'Fichas y tareas', note: 'Una fila por estudiante y trabajo, con tu comentario.' },
  },
  close: 'Cerrar',
  points: {
    title: 'Puntos',
    text: 'Cada calificación se convierte en puntos, igual en todas las fichas y tareas. Las rondas en clase no dan puntos.',
    rule: 'Lo que no se entregó, o no está calificado, no tiene puntos. No es un 0.',
    byQuality: 'Una ronda de tarea recibe su calificación según la calidad de las decisiones',
    from: level => `${level} desde (%)`,
    early:
      'Una respuesta tardía no cuenta. No responder cuenta como un error, también en la parte saltada de una ronda. Lo que se entrega tarde se señala, y no pierde nada.',
    storageNote: 'Tus números se guardan con la clase, en el servidor.',
    notSaved: 'Tus números no se han guardado.',
    wrong: max => `Escribe un número de 0 a ${max}, con dos decimales como mucho.`,
    restoreDefaults: 'Volver a los números habituales',
  },
  gradebook: {
    title: 'Calificaciones',
    why: 'Tu plataforma conoce a cada estudiante por su propio identificador. Exporta su lista como CSV y suelta aquí el archivo.',
    private: 'El archivo se queda en esta página. El servidor solo recibe el nombre y la clave de quienes confirmes.',
    platforms: { moodle: 'Moodle', canvas: 'Canvas', brightspace: 'Brightspace' },
    exportAt: {
      moodle: 'Calificaciones, Exportar, Archivo en texto plano.',
      canvas: 'Calificaciones, Exportar, todo el libro de calificaciones.',
      brightspace: 'Calificaciones, Ingresar calificaciones, Exportar, con nombre y apellido.',
    },
    importAt: {
      moodle:
        'En Moodle: Calificaciones, Importar, Archivo CSV. Identifica a los usuarios por su correo. Asigna cada columna de puntos a un ítem de calificación, o a uno nuevo.',
      canvas: 'En Canvas: Calificaciones, Importar. La primera vez, elige una tarea nueva para cada columna.',
      brightspace:
        'En Brightspace: Calificaciones, Ingresar calificaciones, Importar. La primera vez, deja que cree elementos nuevos y pon sus puntos máximos.',
    },
    choose: 'Elegir la lista',
    another: 'Otra lista',
    useColumns: 'Usar estas columnas',
    changeList: 'Cambiar la lista o sus columnas',
    listSummary: (platform, people) => `Una lista para ${platform}. Personas en ella: ${people}.`,
    matched: count => `Estudiantes en el archivo: ${count}.`,
    leftOut: names => `Quedan fuera hasta que los confirmes: ${names}.`,
    keyTaken: (key, name) =>
      `En la lista de clase, la clave ${key} es de ${name}. Confirma antes a esa persona, o elige otra columna como clave.`,
    saveWithout: count => (count === 1 ? ', sin 1 estudiante' : `, sin ${count} estudiantes`),
    without: names => `En la lista, sin pareja aquí: ${names}.`,
    withRounds: 'Añadir una columna con un punto por cada ronda jugada',
    nothingGraded: 'Aún no hay nada calificado.',
    nobodyMatched: 'Aún no hay nadie emparejado.',
    save: platform => `Guardar el archivo para ${platform}`,
  },
}
