//! Spells names as platforms do that allow only ASCII in the name of a file.

/// Small Latin letters with accents, after the letters that replace them.
const PLAIN: &str = "aàáâãäåāăąạảấầẩẫậắằẳẵặ aeæ cçćĉċč dďđð eèéêëēĕėęěẹẻẽếềểễệ gĝğġģ hĥħ iìíîïĩīĭįıỉị jĵ kķ lĺļľł nñńņň \
    oòóôõöøōŏőơọỏốồổỗộớờởỡợ oeœ rŕŗř sśŝşšș ssß tţťț thþ uùúûüũūŭůűųưụủứừửữự wŵ yýÿŷỳỵỷỹ zźżž";

/// A word in lower case without its accents.
#[must_use]
pub fn without_accents(word: &str) -> String {
    let mut plain = String::new();
    for sign in word.chars() {
        match (!sign.is_ascii())
            .then(|| PLAIN.split(' ').find(|group| group.contains(sign)))
            .flatten()
        {
            Some(group) => plain.extend(group.chars().take_while(char::is_ascii)),
            None => plain.push(sign),
        }
    }
    plain
}

/// A word without its accents, but with `ue` for `ü` and so on, as in German.
pub(super) fn transliterated(word: &str) -> String {
    without_accents(
        &word
            .replace('ä', "ae")
            .replace('ö', "oe")
            .replace('ü', "ue"),
    )
}
