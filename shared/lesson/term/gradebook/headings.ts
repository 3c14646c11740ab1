// Recognises the headings of a list of people, in the languages that universities commonly export.

/** `name` is a full name, or whichever part the other columns lack: German lists have `Name` beside `Vorname`. */
const HEADINGS = {
  given: `first name, first, given name, given names, forename, forenames, nombres, nombre(s), nombre de pila, vorname,
    vornamen, rufname, prénom, prénoms, primeiro nome, nome próprio, voornaam, roepnaam, förnamn, fornavn, etunimi,
    imię, imiona, jméno, keresztnév, prenume, ad, adı, имя, ім'я, όνομα, 名, 名字, الاسم الأول, שם פרטי`,
  family: `last name, last, surname, surnames, family name, apellido, apellidos, apellido(s), primer apellido,
    apellido 1, apellido paterno, cognoms, nachname, familienname, zuname, nom de famille, cognome, sobrenome, apelido,
    último nome, achternaam, efternamn, etternavn, efternavn, sukunimi, nazwisko, příjmení, vezetéknév, soyad, soyadı,
    фамилия, прізвище, επώνυμο, επίθετο, 姓, 姓氏, 성, اسم العائلة, الاسم الأخير, שם משפחה`,
  secondFamily: 'segundo apellido, apellido 2, apellido materno',
  name: `name, names, full name, student, students, student name, display name, participant, nombre, nombre completo,
    nombre y apellidos, apellidos y nombre, alumno, alumno/a, estudiante, vollständiger name, nom, nom complet, étudiant,
    nome, nome completo, aluno, studente, naam, namn, navn, nimi, név, nume, imię i nazwisko, ad soyad, adı soyadı, фио,
    ονοματεπώνυμο, 姓名, 氏名, 名前, 이름, 성명, الاسم, שם`,
  id: `id, id number, student id, student number, student no, user id, sis user id, org defined id, número de id, dni,
    nia, niu, matrícula, código, carné, id-nummer, matrikelnummer, matrikel, matr.-nr., matrikel-nr., numéro étudiant,
    numéro d'identification, matricule, matricola, studentnummer, numer albumu, öğrenci no, 学号, 學號, 学籍番号, 학번`,
  username: `username, user, login, sis login id, netid, nombre de usuario, usuario, anmeldename, benutzername,
    identifiant, nom d'utilisateur, gebruikersnaam, логин, 用户名`,
  email: `email, email address, mail, correo, correo electrónico, dirección de correo, e-mail-adresse, courriel,
    adresse de courriel, 邮箱, メールアドレス, 이메일`,
  other: 'group, section, course, grade, team, role, class, grupo, curso, gruppe, studiengang, groupe',
}

export type HeadingKind = keyof typeof HEADINGS

const normalize = (heading: string): string =>
  heading
    .normalize('NFKD')
    .toLowerCase()
    .replaceAll('ı', 'i')
    .replace(/[^\p{L}\p{N}]/gu, '')

const isKind = (key: string): key is HeadingKind => key in HEADINGS

const kinds = new Map(
  Object.keys(HEADINGS)
    .filter(isKind)
    .flatMap(kind => HEADINGS[kind].split(',').map(heading => [normalize(heading), kind] as const)),
)

/** Returns what a column with this heading holds, or undefined. Ignores case, accents, spaces and punctuation. */
export const kindOfHeading = (heading: string): HeadingKind | undefined => kinds.get(normalize(heading))
