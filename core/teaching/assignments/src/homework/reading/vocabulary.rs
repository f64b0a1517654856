//! The words that headings use, in the languages of the app.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use crate::review::without_accents;

/// What a column holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    FullName,
    GivenName,
    FamilyName,
    /// A whole name, or the part that the other columns lack, like `Nombre` beside `Apellidos`.
    Name,
    /// A name or a number.
    Person,
    Mail,
    /// A number or a login.
    Id,
    Group,
    Answer,
    /// Something that does not identify a student, such as a time or the name of a file.
    Other,
}

/// The terms for each kind, in lower case and without accents. The first kind that matches wins, so that `File name` and
/// `Student ID` are not names.
const TERMS: [(Kind, &str); 11] = [
    (Kind::Name, "name and,name und,nombre y,nom et,nome e"),
    (
        Kind::Answer,
        "link,links,url,answer,response,submission,solution,online text,onlinetext,task,homework,hw,assignment,\
        exercise,question,hand in,glassraft,abgabe,antwort,losung,aufgabe,hausaufgabe,texteingabe,frage,enlace,respuesta,\
        entrega,solucion,tarea,pregunta,lien,reponse,devoir,exercice,resposta,solucao,tarefa,envio,\
        リンク,回答,解答,課題,提出物,链接,网址,答案,作业",
    ),
    (
        Kind::Other,
        "timestamp,time,date,status,grade,score,points,feedback,comment,comments,attempt,file,filename,course,quiz,\
        teacher,grader,marker,tutor,node,leader,phone,zeitstempel,datum,bewertung,punkte,datei,kurs,kommentar,marca temporal,\
        fecha,hora,estado,calificacion,archivo,curso,horodateur,heure,statut,note,fichier,cours,data,nota,arquivo,\
        タイムスタンプ,日時,時刻,評点,ステータス,ファイル,コース,时间,日期,状态,成绩,文件,课程",
    ),
    (
        Kind::Mail,
        "email,emailaddress,mail,mailadresse,emailadresse,correo,courriel,メール,メールアドレス,邮箱,邮件,电子邮件,电子邮箱",
    ),
    (
        Kind::Group,
        "section,group,groups,team,class,gruppe,gruppen,klasse,grupo,seccion,groupe,classe,turma,クラス,グループ,班级,小组",
    ),
    (
        Kind::Id,
        "id,idnumber,identifier,number,nr,student no,roll no,username,user,userid,studentid,netid,sid,uid,login,matrikelnummer,matrikelnr,matrikel,\
        matr,nummer,kennung,benutzername,anmeldename,nutzername,identificador,numero,usuario,matricula,dni,codigo,identifiant,\
        matricule,utilisateur,identificacao,番号,学籍番号,学生番号,ユーザ,ユーザー名,学号,學號,编号,账号,用户名,标识",
    ),
    (
        Kind::FullName,
        "full name,fullname,vollstandiger name,nombre completo,nom complet,nome completo,氏名,フルネーム,姓名,全名",
    ),
    (
        Kind::FamilyName,
        "surname,last name,lastname,family name,nachname,familienname,apellido,apellidos,nom de famille,sobrenome,\
        apelido,姓,姓氏,苗字",
    ),
    (
        Kind::GivenName,
        "first name,firstname,given name,middle name,forename,vorname,prenom,primeiro nome,名",
    ),
    (
        Kind::Name,
        "name,names,nombre,nombres,nom,nome,名前,お名前,名字",
    ),
    (
        Kind::Person,
        "student,participant,author,who,teilnehmer,teilnehmerin,studierende,studierender,estudiante,alumno,participante,\
        etudiant,eleve,aluno,estudante,学生,受講者,提出者,回答者,提交者",
    ),
];

/// Words that can accompany a term without changing its meaning.
const FILLERS: &str = "your,what,is,please,enter,and,address,e,sis,dein,deine,ihr,ihre,und,in,adresse,tu,su,y,de,del,direccion,\
    electronico,primer,segundo,votre,ton,et,d,l,seu,do,endereco";

/// The labels of rows that platforms and teachers add to a table.
const SUMMARIES: &str = "total,totals,grand total,sum,average,overall average,group average,class average,points possible,summe,\
    gesamt,durchschnitt,mittelwert,gesamtdurchschnitt,gruppendurchschnitt,mogliche punkte,promedio,promedio general,\
    puntos posibles,moyenne,moyenne generale,moyenne globale,points possibles,media geral,pontos possiveis,\
    合計,平均,全平均,全体平均,配点,合计,总计,平均分,总平均,总平均分,总体平均,满分";

/// The labels before the sender of a mail.
const SENDERS: &str = "from,von,de,差出人,送信者,发件人";

/// The longest text that is searched for terms.
const MAX_HEADING_BYTES: usize = 400;

/// Each term with its kind, as it appears in a normalised text. Chinese and Japanese have no spaces around a word.
static PATTERNS: LazyLock<Vec<(Kind, String)>> = LazyLock::new(|| {
    let pattern = |term: &str| {
        if term.is_ascii() || term.chars().count() == 1 {
            format!(" {term} ")
        } else {
            term.to_owned()
        }
    };
    TERMS
        .iter()
        .flat_map(|(kind, terms)| terms.split(',').map(move |term| (*kind, pattern(term))))
        .collect()
});

static KNOWN_WORDS: LazyLock<BTreeSet<&str>> = LazyLock::new(|| {
    let lists = TERMS.iter().map(|(_, terms)| *terms).chain([FILLERS]);
    lists.flat_map(|terms| terms.split([',', ' '])).collect()
});

/// What a text would mean as a heading.
#[derive(Clone, Copy)]
pub(super) struct Meaning {
    pub(super) kind: Kind,
    /// Whether the text consists of known words only, like `Your link` but unlike `My link does not work`.
    pub(super) is_exact: bool,
}

impl Kind {
    pub(super) fn identifies(self) -> bool {
        !matches!(self, Self::Answer | Self::Other)
    }
}

pub(super) fn meaning(text: &str) -> Option<Meaning> {
    let words = normalised(text);
    if words.is_empty() || is_mail(text) {
        return None;
    }
    let padded = format!(" {words} ");
    let matches = PATTERNS
        .iter()
        .filter(|(_, pattern)| padded.contains(pattern));
    let (kind, _) = matches.min_by_key(|(_, pattern)| pattern.trim() != words)?;
    // `Response 1` is a heading, whereas `Student 1` is a student.
    let is_numbered = kind.identifies() && text.contains(|sign: char| sign.is_ascii_digit());
    let is_exact = !is_numbered && words.split(' ').all(|word| KNOWN_WORDS.contains(word));
    Some(Meaning {
        kind: *kind,
        is_exact,
    })
}

pub(super) fn is_summary(text: &str) -> bool {
    text.starts_with(char::is_alphabetic) && is_among(text, SUMMARIES)
}

pub(super) fn is_sender(text: &str) -> bool {
    is_among(text, SENDERS)
}

pub(super) fn is_among(text: &str, terms: &str) -> bool {
    let words = normalised(text);
    terms.split(',').any(|term| term == words)
}

pub(super) fn is_mail(text: &str) -> bool {
    !text.contains(' ')
        && text
            .split_once('@')
            .is_some_and(|(user, host)| !user.is_empty() && host.contains('.'))
}

/// Whether a text is a number, a date or a code.
pub(super) fn is_numeric(text: &str) -> bool {
    text.chars().filter(char::is_ascii_digit).count()
        > text.chars().filter(|sign| sign.is_alphabetic()).count()
}

/// The words before any bracket, in lower case and without accents: `firstName (é)` becomes `first name`.
fn normalised(text: &str) -> String {
    let start = &text[..text.floor_char_boundary(MAX_HEADING_BYTES)];
    let main = start.split(['(', '（']).next().unwrap_or_default();
    let mut plain = String::new();
    let mut previous = ' ';
    for sign in main
        .chars()
        .filter(|sign| !('\u{300}'..='\u{36f}').contains(sign))
    {
        if !sign.is_alphabetic() || sign.is_uppercase() && !previous.is_uppercase() {
            plain.push(' ');
        }
        plain.extend(sign.to_lowercase().filter(|small| small.is_alphabetic()));
        previous = sign;
    }
    without_accents(&plain)
        .split_whitespace()
        .collect::<Vec<_>>()
        .join(" ")
}
